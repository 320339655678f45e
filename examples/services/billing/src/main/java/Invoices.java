import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransientException;
import java.util.UUID;
import javax.sql.DataSource;

/** Issues invoices. A transaction whose connection breaks is tried again. */
record Invoices(DataSource database, boolean fixed) {
  private static final int ATTEMPTS = 5;
  private static final String CONNECTION_EXCEPTION = "08";

  UUID issue(int customer, long order, int cents) throws SQLException {
    var firstId = UUID.randomUUID();
    for (int attempt = 1; ; attempt++) {
      // The fix: all attempts use one id, so a later one notices an earlier one that committed.
      var id = fixed ? firstId : UUID.randomUUID();
      try (var db = database.getConnection()) {
        db.setAutoCommit(false);
        var insert =
            "INSERT INTO invoices (order_id, customer_id, cents, id) VALUES (?, ?, ?, ?)"
                + " ON CONFLICT (id) DO NOTHING";
        if (update(db, insert, order, customer, cents, id) == 1) {
          var charge = "UPDATE customers SET owed_cents = owed_cents + ? WHERE id = ?";
          update(db, charge, cents, customer);
        }
        db.commit();
        return id;
      } catch (SQLException error) {
        // The bug: a broken connection does not mean a rollback. COMMIT may have arrived.
        if (!isTransient(error) || attempt == ATTEMPTS) {
          throw error;
        }
      }
    }
  }

  private static boolean isTransient(SQLException error) {
    return error instanceof SQLTransientException
        || String.valueOf(error.getSQLState()).startsWith(CONNECTION_EXCEPTION);
  }

  private static int update(Connection db, String sql, Object... values) throws SQLException {
    try (var statement = db.prepareStatement(sql)) {
      for (int i = 0; i < values.length; i++) {
        statement.setObject(i + 1, values[i]);
      }
      return statement.executeUpdate();
    }
  }
}
