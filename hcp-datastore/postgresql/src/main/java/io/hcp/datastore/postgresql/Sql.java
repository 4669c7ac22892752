package io.hcp.datastore.postgresql;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/** Runs statements and simple queries. */
final class Sql {
    private Sql() {}

    static void run(Connection where, String... statements) throws SQLException {
        try (Statement statement = where.createStatement()) {
            for (String sql : statements) {
                statement.execute(sql);
            }
        }
    }

    static List<String> texts(Connection where, String sql, String... parameters) throws SQLException {
        try (PreparedStatement statement = where.prepareStatement(sql)) {
            for (int i = 0; i < parameters.length; i++) {
                statement.setString(i + 1, parameters[i]);
            }
            try (ResultSet rows = statement.executeQuery()) {
                List<String> texts = new ArrayList<>();
                while (rows.next()) {
                    texts.add(rows.getString(1));
                }
                return texts;
            }
        }
    }

    static boolean is(Connection where, String sql, String... parameters) throws SQLException {
        return texts(where, sql, parameters).contains("t");
    }

    static String quoted(String name) {
        return '"' + name.replace("\"", "\"\"") + '"';
    }
}
