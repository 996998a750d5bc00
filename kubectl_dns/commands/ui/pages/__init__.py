"""One function for each page. It calls the code of a command, and decides nothing about DNS itself."""
