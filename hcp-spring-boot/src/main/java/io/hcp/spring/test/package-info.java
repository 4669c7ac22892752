/** Test support for Spring Boot applications. */
@NullMarked
package io.hcp.spring.test;

import org.jspecify.annotations.NullMarked;
