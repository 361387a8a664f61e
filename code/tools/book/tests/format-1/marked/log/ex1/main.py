print(5 // 2 + 1)
