/** Auto-configuration for Spring Boot. Start with {@link io.hcp.spring.HcpProperties}. */
@NullMarked
package io.hcp.spring;

import org.jspecify.annotations.NullMarked;
