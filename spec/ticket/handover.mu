/// The voluntary end of ownership: revoke, release and shutdown. The owner renews its lease until its site reports that the resources
/// have stopped. After a release or a shutdown the other sites elect a new owner; after a revoke they do not.
