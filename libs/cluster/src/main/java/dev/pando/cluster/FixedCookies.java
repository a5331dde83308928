package dev.pando.cluster;

import java.util.List;

/// Cookies that do not change.
record FixedCookies(List<Cookie> current) implements Cookies {
    FixedCookies {
        current = List.copyOf(current);
    }
}
