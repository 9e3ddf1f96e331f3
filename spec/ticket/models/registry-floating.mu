/// The models of `registry` in which the member of site 1 floats: it moves to another node, its site splits, or its site is shut down
/// in maintenance mode.
