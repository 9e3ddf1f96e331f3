/// The messages that ticket members exchange, and the signals between the machines of one member and its host.
