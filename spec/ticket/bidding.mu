/// How `Ticket` reacts to bids: a site with a bid starts an election for a ticket without an owner, and the owner releases the ticket
/// when it becomes unwilling or a higher bidder asks for a fail-back. `ticket/bids` compares the offers.
