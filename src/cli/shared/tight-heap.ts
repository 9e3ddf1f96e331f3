import { setFlagsFromString } from 'node:v8'

/** For commands that stream long inputs. By default V8 lets the heap grow to four times what is in use. */
export function keepHeapTight(): void {
  setFlagsFromString('--heap-growing-percent=25')
}
