package dev.pando.donations.files;

/// A cell that has two meanings. The message names both, and the option that decides.
final class Doubt extends IllegalArgumentException {

    private static final long serialVersionUID = 1;

    Doubt(String message) {
        super(message);
    }
}
