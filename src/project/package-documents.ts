/* The copyright file of both packages, and the changelog of the Debian package, as Debian's policy asks for them. */
import { readdirSync, readFileSync } from 'node:fs'
import path from 'node:path'

interface Module {
  readonly name: string
  readonly version: string
  readonly license?: string
  readonly author?: string | { readonly name?: string }
}

const mit = `Permission is hereby granted, free of charge, to any person obtaining a copy of
this software and associated documentation files (the "Software"), to deal in
the Software without restriction, including without limitation the rights to
use, copy, modify, merge, publish, distribute, sublicense, and/or sell copies of
the Software, and to permit persons to whom the Software is furnished to do so,
subject to the following conditions:

The above copyright notice and this permission notice shall be included in all
copies or substantial portions of the Software.

THE SOFTWARE IS PROVIDED "AS IS", WITHOUT WARRANTY OF ANY KIND, EXPRESS OR
IMPLIED, INCLUDING BUT NOT LIMITED TO THE WARRANTIES OF MERCHANTABILITY, FITNESS
FOR A PARTICULAR PURPOSE AND NONINFRINGEMENT. IN NO EVENT SHALL THE AUTHORS OR
COPYRIGHT HOLDERS BE LIABLE FOR ANY CLAIM, DAMAGES OR OTHER LIABILITY, WHETHER
IN AN ACTION OF CONTRACT, TORT OR OTHERWISE, ARISING FROM, OUT OF OR IN
CONNECTION WITH THE SOFTWARE OR THE USE OR OTHER DEALINGS IN THE SOFTWARE.`

const isc = `Permission to use, copy, modify, and/or distribute this software for any purpose
with or without fee is hereby granted, provided that the above copyright notice
and this permission notice appear in all copies.

THE SOFTWARE IS PROVIDED "AS IS" AND THE AUTHOR DISCLAIMS ALL WARRANTIES WITH
REGARD TO THIS SOFTWARE INCLUDING ALL IMPLIED WARRANTIES OF MERCHANTABILITY AND
FITNESS. IN NO EVENT SHALL THE AUTHOR BE LIABLE FOR ANY SPECIAL, DIRECT,
INDIRECT, OR CONSEQUENTIAL DAMAGES OR ANY DAMAGES WHATSOEVER RESULTING FROM LOSS
OF USE, DATA OR PROFITS, WHETHER IN AN ACTION OF CONTRACT, NEGLIGENCE OR OTHER
TORTIOUS ACTION, ARISING OUT OF OR IN CONNECTION WITH THE USE OR PERFORMANCE OF
THIS SOFTWARE.`

/** The terms for modules that only declare their licence. */
const terms: Readonly<Record<string, string>> = {
  MIT: mit,
  ISC: isc,
  'CC0-1.0': 'See https://creativecommons.org/publicdomain/zero/1.0/, or on Debian /usr/share/common-licenses/CC0-1.0.',
}

/** `modules` are the folders of the bundled modules, which are installed below `home`. Throws if the terms of one are unknown. */
export function copyrightText(home: string, modules: readonly string[]): string {
  const entries = modules.map(folder => {
    const {
      name,
      version,
      license = '',
      author,
    }: Module = JSON.parse(readFileSync(path.join(folder, 'package.json'), 'utf8'))
    const title = `${name} ${version} (${license})`
    const file = readdirSync(folder).find(one => /^(?:licen[cs]e|copying)/i.test(one))
    if (file) return { license: undefined, text: `${title}: see ${file} in its folder.` }
    if (!Object.hasOwn(terms, license)) throw new Error(`${title} has no licence file, and its terms are unknown`)
    const holder = (typeof author === 'string' ? author : author?.name) ?? `the authors of ${name}`
    return { license, text: `${title}: copyright ${holder}; its terms are below.` }
  })
  const declared = [...new Set(entries.flatMap(one => one.license ?? []))]
  const paragraphs = [
    `Muster is copyright its authors, and is licensed under the Apache License 2.0.\nSee ${home}/LICENSE, or on Debian /usr/share/common-licenses/Apache-2.0.`,
    `The licences of Node.js and of its parts are in ${home}/LICENSE-nodejs.`,
    `These modules are in ${home}/node_modules:`,
    entries.map(one => one.text).join('\n'),
    ...declared.map(one => `${one}:\n\n${terms[one]}`),
  ]
  return `${paragraphs.join('\n\n')}\n`
}

/** One entry in the format of deb-changelog(5). The manual's changelog is installed beside it. */
export function changelogText(version: string, maintainer: string, date: Date): string {
  return `muster-ha (${version}) unstable; urgency=medium

  * Release ${version}. NEWS.gz says what it changes, and what you must do.

 -- ${maintainer}  ${date.toUTCString().replace('GMT', '+0000')}
`
}
