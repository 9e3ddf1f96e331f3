import { setFlagsFromString } from 'node:v8'
import { setHeapPolicy } from '../../runtime/host/heap.ts'

/** Loads a daemon. Modules survive every collection, so loading them would otherwise grow the young generation. */
export async function loadFrugally<T>(load: () => Promise<T>): Promise<T> {
  setFlagsFromString('--semi-space-growth-factor=1')
  try {
    return await load()
  } finally {
    setHeapPolicy('usual')
  }
}
