/// The part of `Votequorum` that handles changes at run time: operators' requests, configuration reloads and a clean shutdown.
