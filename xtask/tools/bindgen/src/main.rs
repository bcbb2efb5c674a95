//! Does what `wasm-bindgen --target web` does, with the same library.
//!
//! The program wasm-bindgen-cli also contains a test runner with an HTTP client and server. Without them, the first
//! build takes less than half the time.

use std::error::Error;

use wasm_bindgen_cli_support::Bindgen;

fn main() -> Result<(), Box<dyn Error>> {
    let arguments: Vec<_> = std::env::args_os().skip(1).collect();
    let [module, folder, name] = arguments.as_slice() else {
        return Err(format!("got {} arguments; expected MODULE.wasm FOLDER NAME", arguments.len()).into());
    };
    let mut bindgen = Bindgen::new();
    bindgen.input_path(module).web(true)?.out_name(&name.to_string_lossy());
    // Use the defaults of the wasm-bindgen program, which differ from those of the library.
    bindgen.typescript(true).omit_default_module_path(false);
    // Names of functions are up to half of an unoptimised module. A panic reports its file and line without them.
    bindgen.remove_name_section(true).demangle(false).remove_producers_section(true);
    Ok(bindgen.generate(folder)?)
}
