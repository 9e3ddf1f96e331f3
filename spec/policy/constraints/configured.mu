/// Unpacks the constraints section of the CIB ("Resource Constraints" in Pacemaker Explained). It resolves the resources that each
/// constraint names, and passes the constraint to the module for its kind.
