/// How a member learns the owner and the term outside a renewal: it sends `AskStatus`, and the other members answer with `MyIndex`.
