package dev.pando.donations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JdbcUrlsTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "jdbc:postgresql://localhost:5432?password=s3cret",
                "jdbc:postgresql://localhost?password=s3cret",
                "jdbc:postgresql://localhost:5432/a/b?password=s3cret",
                "jdbc:postgresql://localhost:99999/a?password=s3cret",
                "jdbc:postgresql://ada:s3cret@localhost:5432/a",
                "jdbc:postgresql://localhost/a&password=s3cret",
                "jdbc:postgresql://localhost/a?user=ada;password=s3cret",
                "jdbc:postgresql://localhost/a?password=s3cret%",
                "jdbc:h2:tcp://localhost:9092;PASSWORD=s3cret",
                "jdbc:h2:tcp://localhost:9092/a?password=s3cret"
            })
    void aMalformedUrlIsRefusedWithoutItsPassword(String url) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> LedgerConfig.of(url, "", ""))
                .withMessageContaining("HOST:PORT/DATABASE")
                .withMessageNotContaining("s3cret");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "jdbc:postgresql:donations",
                "jdbc:postgresql:/",
                "jdbc:postgresql://",
                "jdbc:postgresql:///donations?host=localhost",
                "jdbc:postgresql://localhost/",
                "jdbc:postgresql://[::1]:5432,localhost:5433/a?user=ada&password=s3cret%25&sslrootcert=/etc/ca.pem",
                "jdbc:h2:tcp://localhost:9092/./data/a;PASSWORD=s3cret",
                "jdbc:h2:tcp://localhost/mem:a",
                "jdbc:h2:mem:a"
            })
    void aWellFormedUrlIsAcceptedAndShownWithoutItsPassword(String url) {
        assertThat(LedgerConfig.of(url, "", "").toString()).doesNotContain("s3cret");
    }
}
