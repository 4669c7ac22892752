package com.example.tenants;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;

/** The starter provides the {@code OperatorClient}, a health indicator and meters. */
@SpringBootApplication
public class TenantsApplication {
    public static void main(String[] arguments) {
        SpringApplication.run(TenantsApplication.class, arguments);
    }
}
