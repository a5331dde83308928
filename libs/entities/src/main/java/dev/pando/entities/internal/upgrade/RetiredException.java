package dev.pando.entities.internal.upgrade;

/// A request has a type or a constant that the application has retired. No attempt can succeed.
public final class RetiredException extends RuntimeException {

    private static final long serialVersionUID = 1;

    RetiredException(String name) {
        super("this build has retired " + name.replace('$', '.'), null, false, false);
    }

    @Override
    @SuppressWarnings("OverrideThrowableToString") // a dead letter shows this, and the class is internal
    public String toString() {
        return String.valueOf(getMessage());
    }
}
