"""Ben adds a coupon with the printed function, and Ann lowers the price just after he has read it."""
import os
import random
import time

import psycopg

attempts = 0


class Interrupted(psycopg.Connection):
    def execute(self, query, *arguments):
        global attempts
        result = super().execute(query, *arguments)
        if query.startswith("SELECT price"):
            attempts += 1
            if attempts == 1:
                with psycopg.connect() as ann:
                    ann.isolation_level = psycopg.IsolationLevel.SERIALIZABLE
                    ann.execute("SELECT max(amount) FROM coupon WHERE product = 42")
                    ann.execute("UPDATE product SET price = 35 WHERE id = 42")
        return result


conn = Interrupted.connect()
exec(open(os.environ["BLOCK"]).read())
added = add_coupon(15)
(coupons,) = conn.execute("SELECT count(*) FROM coupon").fetchone()
print(f"attempts: {attempts}, added: {added}, coupons: {coupons}")
