package dev.pando.global;

import org.junit.jupiter.api.AfterEach;

/// Ends the [Council] that a test has started.
abstract class CouncilFixture {

    @SuppressWarnings("NullAway.Init") // each test starts it
    Council council;

    @AfterEach
    void closeCouncil() {
        if (council != null) {
            council.close();
        }
    }
}
