package dev.pando.cli.node;

import dev.pando.cli.UsageException;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// A value, and the name under which the user gave it: an option such as `--listen`, or a key of the file such as
/// `pando.listen`.
public record Given<T>(String name, T value) {

    /// A message of the library begins with the name that the value has in code.
    private static final Pattern NAME_IN_CODE = Pattern.compile("^[A-Za-z.]+: ");

    /// The value of the command line, or else that of the file.
    public static <T> Optional<Given<T>> first(String option, @Nullable T typed, String key, Optional<T> written) {
        return typed != null
                ? Optional.of(new Given<>(option, typed))
                : written.map(value -> new Given<>("pando." + key, value));
    }

    /// Uses the value.
    ///
    /// @throws UsageException with the user's name for it, when it is refused
    public <R> R use(Function<T, R> user) {
        try {
            return user.apply(value);
        } catch (IllegalArgumentException | IllegalStateException e) {
            throw refused(e);
        }
    }

    /// The same failure, with the user's name for the value.
    public UsageException refused(Exception cause) {
        String message = String.valueOf(cause.getMessage());
        Matcher inCode = NAME_IN_CODE.matcher(message);
        return new UsageException(name + ": " + (inCode.find() ? message.substring(inCode.end()) : message), cause);
    }

    /// Whether it is an option of the command line.
    boolean isTyped() {
        return name.startsWith("--");
    }

    /// A failure that begins with the user's name for the value.
    public UsageException refused(String message) {
        return new UsageException(name + ": " + message);
    }
}
