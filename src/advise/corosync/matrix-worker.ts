import { serve } from '../../search/process-pool.ts'
import { runJob } from './table-jobs.ts'

// The entry point of a worker process of `sideBySide`.
serve(runJob)
