//! Prints the lines that this topic's remedies offer, for `record_remedies.py`.

fn main() {
    testkit::remedies::print_offered(&quorum::REGISTRATION);
}
