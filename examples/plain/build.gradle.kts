plugins {
    application
}

repositories {
    mavenCentral()
    // Where "examples/run release" has written the library.
    maven(providers.gradleProperty("hcp.repository").getOrElse("../../target/release"))
}

dependencies {
    implementation(platform("io.hcp:hcp-bom:0.1.0-SNAPSHOT"))
    implementation("io.hcp:hcp-core")
}

tasks.compileJava {
    options.release = 25
}

application {
    mainClass = "Acme"
}
