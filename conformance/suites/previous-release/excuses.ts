/** The tests of the previous release that may fail. Each either expects a result that was wrong, or depends on nothing that users see. */
export const excuses: readonly (readonly [name: RegExp, reason: string])[] = [
  [/^module cluster\//, "It uses the controller's modules, which are internal, or is built on a model that does."],
  [
    /^module (?:satellite\/(?:models\/reports|scenarios\/resources)|ticket\/(?:models\/(?:sites|sites-controller|contracts\/members|convergence|deep|late-messages|latency|manual|member-storms|registry|registry-assumptions|registry-floating|release|site-outages)|scenarios\/(?:fresh-answers|late-messages|members)))$/,
    "It is built on the controller's models.",
  ],
  [
    /^module (?:totem\/scenarios\/link-rules|satellite\/(?:models\/(?:bench|contracts\/connections|lone-parent|returns)|scenarios\/(?:commands|exchanges|lost-history|replay-buffer|satellite|sessions)))$/,
    'It names a declaration that served only peers before 0.7.0, or is built on a model that does.',
  ],
  [
    /^module groups\/scenarios\/view-filter$/,
    'It reads the functions that stood for former variables of `ViewFilter`.',
  ],
  [
    / in votequorum\/scenarios\/(?:devices|exchanges|histories|outcomes)$|^scenario "(?:a delisted node stays until it is fenced|a member joins, commits, recovers for four visits)/,
    'Its model expects the default of a setting, and now gets the deployed value.',
  ],
]
