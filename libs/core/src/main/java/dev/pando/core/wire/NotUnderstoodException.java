package dev.pando.core.wire;

/// The peer runs a release that cannot read a value; see [Requires].
public final class NotUnderstoodException extends WireException {

    private static final long serialVersionUID = 1;

    private final String type;

    NotUnderstoodException(String type, Feature feature) {
        super(type + " requires the feature " + feature
                + ", which the other node does not have; ask Node.understands before you send it");
        this.type = type;
    }

    /// The name on the wire of the type that cannot be read there.
    public String type() {
        return type;
    }
}
