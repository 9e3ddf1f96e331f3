import { serve } from '../../explore-runner/process-pool.ts'
import { runJob } from './table-jobs.ts'

// The entry point of a worker process of `sideBySide`.
serve(runJob)
