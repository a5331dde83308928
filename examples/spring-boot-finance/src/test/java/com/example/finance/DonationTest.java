package com.example.finance;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;

@SpringBootTest
class DonationTest {
    @Test
    void donationsAddUp(@Autowired DonationController controller) {
        controller.donate("flood", 500);
        assertEquals(750, controller.donate("flood", 250).total());
    }
}
