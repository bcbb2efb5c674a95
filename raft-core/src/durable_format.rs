//! The serialized form of [`Durable`].
//!
//! Versions before 0.2.0 stored no `last_save`, and their files must stay readable. Formats such as postcard identify
//! fields only by their position, and cannot tell whether one follows. So in binary formats, two new fields come first:
//! a mark that no term can equal, and `last_save`. Text formats have no mark, and omit an absent snapshot or number.

use core::fmt;

use serde::de::value::MapAccessDeserializer;
use serde::de::{Error as _, MapAccess, SeqAccess, Visitor};
use serde::ser::{Error as _, SerializeStruct};
use serde::{Deserialize, Deserializer, Serialize, Serializer};

use crate::{Durable, Log, SaveNumber, ServerId, Snapshot, Term};

const MARK: Term = Term::LIMIT.next();
const FIELDS: &[&str] = &["mark", "last_save", "current_term", "voted_for", "snapshot", "log"];

impl Serialize for Durable {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        // The format cannot record a gap, so the state would look valid once deserialized.
        if let Some(gap) = self.gap {
            return Err(S::Error::custom(gap));
        }
        let is_binary = !serializer.is_human_readable();
        let has_number = is_binary || self.last_save > SaveNumber::ZERO;
        let has_snapshot = is_binary || self.snapshot.is_some();
        let count = 3 + usize::from(is_binary) + usize::from(has_number) + usize::from(has_snapshot);
        let mut fields = serializer.serialize_struct("Durable", count)?;
        if is_binary {
            fields.serialize_field("mark", &MARK)?;
        }
        if has_number {
            fields.serialize_field("last_save", &self.last_save)?;
        }
        fields.serialize_field("current_term", &self.current_term)?;
        fields.serialize_field("voted_for", &self.voted_for)?;
        if has_snapshot {
            fields.serialize_field("snapshot", &self.snapshot)?;
        }
        fields.serialize_field("log", &self.log)?;
        fields.end()
    }
}

impl<'de> Deserialize<'de> for Durable {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_struct("Durable", FIELDS, DurableVisitor)
    }
}

/// The fields in a format that names them.
#[derive(Deserialize)]
struct Named {
    #[serde(default)]
    last_save: SaveNumber,
    current_term: Term,
    voted_for: Option<ServerId>,
    snapshot: Option<Snapshot>,
    log: Log,
}

struct DurableVisitor;

impl<'de> Visitor<'de> for DurableVisitor {
    type Value = Durable;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("struct Durable")
    }

    fn visit_map<A: MapAccess<'de>>(self, fields: A) -> Result<Durable, A::Error> {
        let Named { last_save, current_term, voted_for, snapshot, log } =
            Named::deserialize(MapAccessDeserializer::new(fields))?;
        Ok(Durable { current_term, voted_for, snapshot, log, last_save, gap: None })
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut fields: A) -> Result<Durable, A::Error> {
        let (last_save, current_term) = match next(&mut fields, "current_term")? {
            MARK => (next(&mut fields, "last_save")?, next(&mut fields, "current_term")?),
            current_term => (SaveNumber::ZERO, current_term),
        };
        let voted_for = next(&mut fields, "voted_for")?;
        let snapshot = next(&mut fields, "snapshot")?;
        let log = next(&mut fields, "log")?;
        Ok(Durable { current_term, voted_for, snapshot, log, last_save, gap: None })
    }
}

fn next<'de, T: Deserialize<'de>, A: SeqAccess<'de>>(fields: &mut A, name: &'static str) -> Result<T, A::Error> {
    fields.next_element()?.ok_or_else(|| A::Error::missing_field(name))
}
