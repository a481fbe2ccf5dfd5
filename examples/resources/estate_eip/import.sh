# By its allocation id (ID@REGION outside the provider's region), or by its tagged address: estate_eip.example.
tofu import estate_eip.example eipalloc-0123456789abcdef0
