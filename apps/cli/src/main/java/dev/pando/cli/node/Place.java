package dev.pando.cli.node;

import dev.pando.cli.UsageException;

/// Where something listens, as `HOST:PORT`.
record Place(String host, int port) {

    /// @throws UsageException when it is something else
    static Place parse(Given<String> given, String example) {
        String text = given.value();
        int colon = text.lastIndexOf(':');
        if (colon < 1 || !text.substring(colon + 1).matches("\\d{1,9}")) {
            throw given.refused("'" + text + "' is not HOST:PORT, such as " + example);
        }
        return new Place(text.substring(0, colon), Integer.parseInt(text.substring(colon + 1)));
    }
}
