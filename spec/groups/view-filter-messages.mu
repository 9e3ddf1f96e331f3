/// The types and signals of `ViewFilter`. The messages that filters exchange are declared in `totem/types`.
