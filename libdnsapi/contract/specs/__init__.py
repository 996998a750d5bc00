"""The admission rules that need no other object but a Provider. The webhook and `kubectl dns plan` both apply them."""
