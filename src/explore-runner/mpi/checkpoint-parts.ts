/*
 * The files of a distributed checkpoint. The head, in FILE, holds the data that is the same on all ranks. The folder FILE.parts holds
 * one part for each rank: that rank's states, as a sequence of chunks of 32-bit words.
 */

import { createHash } from 'node:crypto'
import { closeSync, existsSync, mkdirSync, openSync, readdirSync, renameSync, rmSync, statSync } from 'node:fs'
import path from 'node:path'
import { type Collective, gatherItems, type Ranks } from '../../explore/spread/ranks.ts'
import type { CheckpointHead, Part } from '../../explore/spread/saved.ts'
import { bytesOf, readAt, writeHead, writeSynced } from '../checkpoint-file.ts'

/** A part's name is the rank that wrote it and the SHA-256 of its length-prefixed chunks. */
const partName = /^\d+-([0-9a-f]{64})$/

function folderOf(file: string): string {
  return `${file}.parts`
}

/**
 * Each rank writes its part under a new name. Only then does rank 0 replace the head, which lists the parts, and remove the previous
 * parts, so a complete checkpoint always exists. A failure on any rank is thrown on rank 0.
 */
export function* writeParts(
  ranks: Ranks,
  file: string,
  { part, ...head }: CheckpointHead & { part: Part },
): Collective<void> {
  const folder = folderOf(file)
  let own: { name: string; failed?: string }
  try {
    own = { name: writePart(folder, ranks.rank, part) }
  } catch (error) {
    own = { name: '', failed: `rank ${ranks.rank}: ${(error as Error).message}` }
  }
  const all = yield* gatherItems(ranks, [own])
  if (ranks.rank > 0) return
  const failed = all.find(one => one.failed !== undefined)
  if (failed) throw new Error(failed.failed)
  const parts = all.map(one => one.name)
  const unseen = parts.findIndex(name => !existsSync(path.join(folder, name)))
  if (unseen >= 0) throw new Error(`rank ${unseen} sees a different ${folder}: it must be on a shared file system`)
  writeHead(file, { ...head, parts })
  for (const name of readdirSync(folder))
    if (partName.test(name) && !parts.includes(name)) rmSync(path.join(folder, name))
}

function writePart(folder: string, rank: number, part: Part): string {
  const hash = createHash('sha256')
  function* pieces(): Generator<Uint8Array> {
    for (const chunk of part)
      for (const bytes of [Int32Array.of(chunk.length), chunk].map(bytesOf)) {
        hash.update(bytes)
        yield bytes
      }
  }
  mkdirSync(folder, { recursive: true })
  const temporary = path.join(folder, `${rank}.new`)
  writeSynced(temporary, pieces())
  const name = `${rank}-${hash.digest('hex')}`
  renameSync(temporary, path.join(folder, name))
  return name
}

/** Opens a part that a head lists, for reading chunk by chunk. Throws immediately if it is missing or damaged. */
export function readPart(file: string, name: string): Part {
  const digest = partName.exec(name)?.[1]
  const at = path.join(folderOf(file), name)
  if (digest === undefined || !existsSync(at)) throw new Error(`${file} is incomplete: part ${at} is missing`)
  const hash = createHash('sha256')
  for (const chunk of chunksOf(at)) hash.update(Int32Array.of(chunk.length)).update(chunk)
  if (hash.digest('hex') !== digest) throw damaged(at)
  return chunksOf(at)
}

/** The file is reopened for each chunk, because one rank may read more parts concurrently than it can have open files. */
function* chunksOf(file: string): Part {
  const { size } = statSync(file)
  let at = 0
  const words = (from: number, count: number) => {
    if (count < 0 || at + 4 * count > size) throw damaged(file)
    const read = new Int32Array(count)
    at += readAt(from, bytesOf(read), at)
    return read
  }
  const chunk = () => {
    const from = openSync(file, 'r')
    try {
      return words(from, words(from, 1)[0] as number)
    } finally {
      closeSync(from)
    }
  }
  while (at < size) yield chunk()
}

function damaged(file: string): Error {
  return new Error(`${file} is damaged: its content changed after it was written`)
}
