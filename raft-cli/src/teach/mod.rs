//! The group "Teach": `solve`, `figure` and `lesson`.

pub(crate) mod figure;
pub(crate) mod lesson;
pub(crate) mod solve;
