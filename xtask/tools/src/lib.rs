//! Empty. Cargo needs a target for the package that lists the tools.
