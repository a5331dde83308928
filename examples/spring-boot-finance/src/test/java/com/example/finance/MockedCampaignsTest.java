package com.example.finance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.mockito.Mockito.*;

import dev.pando.core.NodeName;
import dev.pando.horde.*;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.test.context.bean.override.mockito.MockitoBean;

@SpringBootTest(properties = "pando.enabled=false")
class MockedCampaignsTest {
    @MockitoBean
    DistributedSupervisor campaigns;

    @Test
    void theControllerReturnsTheReceipt(@Autowired DonationController controller) {
        var receipt = new Campaign.Receipt(750, NodeName.of("finance-0"));
        Router<String> router = mock();
        when(campaigns.router()).thenReturn(router);
        when(router.call(eq("flood"), eq(new Campaign.Donate(250)), any())).thenReturn(receipt);

        assertEquals(receipt, controller.donate("flood", 250));
    }
}
