/// The types and signals of `Votequorum`, and the functions that derive vote counts from its settings. The multicast payloads are
/// declared in `totem/types`.
