import * as fc from 'fast-check'
import { seed, usually } from './random.ts'

fc.configureGlobal({ seed, numRuns: usually(60) })
