package com.example.finance;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;

@SpringBootApplication
public class FinanceApplication {
    public static void main(String[] arguments) {
        SpringApplication.run(FinanceApplication.class, arguments);
    }
}
