import { vi } from 'vitest'

/** Runs a command in this process. Returns its exit code and its output, without colours and without `folder` in paths. */
export async function printed(
  command: () => Promise<number>,
  folder: string,
): Promise<{ readonly exit: number; readonly text: string }> {
  let text = ''
  const write = (more: unknown) => {
    text += String(more)
    return true
  }
  const streams = [process.stdout, process.stderr].map(one => vi.spyOn(one, 'write').mockImplementation(write as never))
  try {
    const exit = await command()
    // biome-ignore lint/suspicious/noControlCharactersInRegex: colours, when the tests run on a terminal
    return { exit, text: text.replace(/\u001b\[\d+m/g, '').replaceAll(`${folder}/`, '') }
  } finally {
    for (const one of streams) one.mockRestore()
  }
}
