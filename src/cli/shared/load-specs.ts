import path from 'node:path'
import { readNamedText } from '../../formats/input/files.ts'
import {
  declaresModel,
  loadFiles,
  loadModels,
  loadSpecs,
  type Source,
  type Specs,
  specFolder,
} from '../../spec-loader/load.ts'

/** Loads what a command needs for the `.mu` files and the models that it was given. Returns a message if a file cannot be read. */
export async function specsFor(
  files: readonly string[],
  names: readonly string[],
  folder: string | undefined,
): Promise<Specs | string> {
  if (files.length === 0) return loadModels(names, folder)
  let given: Source[]
  try {
    given = files.map(file => ({ module: path.parse(file).name, file, text: readNamedText(file) }))
  } catch (error) {
    return (error as Error).message
  }
  if (names.every(name => given.some(file => declaresModel(file, name)))) return loadFiles(given, folder)
  return specsWith(folder ?? specFolder(), given)
}

/** Loads the specs of a folder together with further `.mu` files. A file that the folder has already is not loaded twice. */
async function specsWith(folder: string, more: readonly Source[]): Promise<Specs> {
  const shipped = await loadSpecs(folder)
  const added = more.filter(one => !shipped.sources.some(known => known.text === one.text))
  return added.length === 0 ? shipped : loadSpecs(folder, added)
}
