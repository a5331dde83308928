package com.example.finance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.autoconfigure.json.JsonTest;
import org.springframework.boot.test.json.JacksonTester;

@JsonTest
class DonateJsonTest {
    @Autowired
    JacksonTester<Campaign.Donate> json;

    @Test
    void aDonationHasItsCents() throws IOException {
        assertThat(json.write(new Campaign.Donate(500)))
                .extractingJsonPathNumberValue("cents")
                .isEqualTo(500);
    }
}
